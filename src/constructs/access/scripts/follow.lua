-- follow.lua: routes connections by the roles that the agents report. The shared proxies and the sidecar both load it.
--
-- Each agent reports its server's role (`master`, `replica`, `receiving`, `none`, `unsure`) on connect, on every change,
-- and every few seconds. The server that most recently became `master` gets the traffic. Connections to the previous
-- master are closed immediately, so that clients reconnect instead of waiting for a dead node.

-- The port on which each agent reports its server's role.
local ROLE_PORT = 8380
-- The connect timeout for an agent, in seconds. It is short, so that a replaced pod is found before it can be master.
local CONNECT_TIMEOUT_S = 1
-- The read timeout for an agent, in seconds: slightly more than twice the interval of its reports.
local READ_TIMEOUT_S = 11
-- The delay before reconnecting to an agent, in milliseconds.
local RECONNECT_DELAY_MS = 500
-- How long a new connection waits if there is no master, in milliseconds.
local SERVER_WAIT_MS = 1000
-- The bytes that are sent to an agent after connecting. A service mesh forwards nothing until the client has sent
-- enough bytes to rule out TLS and HTTP.
local GREETING = string.rep("\n", 8)

-- Two tables by server name. `roles` has the last role other than `unsure`. `reports` has the last report, or nil while
-- the agent is unreachable.
local roles, reports = {}, {}
local master

local function is_replica(name)
  return roles[name] == "replica" and reports[name] ~= nil
end

local function has_replica()
  for name in pairs(roles) do
    if is_replica(name) then return true end
  end
  return false
end

-- The condition under which each backend enables a server. A configuration may omit any backend except `master`.
local CONDITIONS = {
  -- A master keeps its traffic while its agent is unreachable, for example in a crash loop.
  master = function(name) return name == master end,
  read = function(name) return is_replica(name) or name == master and not has_replica() end,
  -- These two backends serve no clients. An alert and the startup probe count their servers.
  reported = function(name) return reports[name] == "master" end,
  -- A standby site that is in sync reports `replica`.
  receiving = function(name) return reports[name] == "receiving" or reports[name] == "replica" end,
}

-- The enabled servers of each backend. HAProxy logs every update, so only changes are applied.
local enabled = {}
for backend in pairs(CONDITIONS) do enabled[backend] = {} end

local function update_backends()
  -- Enable servers before disabling others, so that a disconnected client finds a server when it reconnects.
  for _, wanted in ipairs({ true, false }) do
    for backend, condition in pairs(CONDITIONS) do
      for name, server in pairs(core.backends[backend] and core.backends[backend].servers or {}) do
        if condition(name) == wanted and (enabled[backend][name] or false) ~= wanted then
          enabled[backend][name] = wanted or nil
          if wanted then server:set_ready() else server:set_maint() end
        end
      end
    end
  end
end

local function record(name, report)
  local previous = reports[name]
  reports[name] = report
  if report == "unsure" then
    -- Two `unsure` reports in a row mean that the replica hangs, or has had no master for longer than a failover
    -- takes.
    if previous == "unsure" and roles[name] == "replica" then roles[name] = "none" end
    return
  end
  -- A repeated `master` report may come from an isolated old master. It replaces the current master only if that
  -- server's agent no longer confirms the role.
  if report == "master" and (roles[name] ~= "master" or reports[master] ~= "master") then master = name end
  roles[name] = report
  if report ~= "master" and name == master then
    master = nil
    for other, role in pairs(roles) do
      if role == "master" and reports[other] then master = other end
    end
  end
end

-- Whether the last client has left during a graceful stop. HAProxy exits only after the agents' connections close too.
local function is_drained()
  local info = core.get_info()
  return info.Stopping == 1 and info.CurrConns == 0
end

local function read_reports(name, server)
  -- Strip the port, which follows the last colon. An IPv6 address contains colons too.
  local host = string.match(server:get_addr() or "", "^(.+):%d+$")
  if not host then return end
  local agent = core.tcp()
  agent:settimeout(CONNECT_TIMEOUT_S)
  if agent:connect(host, ROLE_PORT) then
    agent:settimeout(READ_TIMEOUT_S)
    agent:send(GREETING)
    while not is_drained() do
      local report = agent:receive("*l")
      if not report then break end
      record(name, report)
      update_backends()
      -- HAProxy times out a connection on which one side never sends anything.
      agent:send("\n")
    end
  end
  agent:close()
end

core.register_task(function()
  for name, server in pairs(core.backends.master.servers) do
    core.register_task(function()
      while not is_drained() do
        read_reports(name, server)
        reports[name] = nil
        update_backends()
        core.msleep(RECONNECT_DELAY_MS)
      end
    end)
  end
end)

-- Hold new connections until a server is available, because a refused client backs off for longer each time.
core.register_action("await", { "tcp-req" }, function(_, backend)
  local waited = 0
  while not next(enabled[backend]) and waited < SERVER_WAIT_MS do
    core.msleep(10)
    waited = waited + 10
  end
end, 1)
