"""Counts the messages that a WebSocket consumer receives from its group. Like a browser, it reconnects after an error."""
import asyncio
import itertools
import os
import sys

import django
from asgiref.testing import ApplicationCommunicator
from channels.generic.websocket import AsyncWebsocketConsumer
from channels.layers import get_channel_layer

IDLE_SECONDS = int(os.environ.get("IDLE_SECONDS", "0"))
GROUP = f"news{os.getpid()}"


class News(AsyncWebsocketConsumer):
    groups = [GROUP]

    async def news(self, event):
        await self.send(event["text"])


async def connect():
    socket = ApplicationCommunicator(News.as_asgi(), {"type": "websocket", "path": "/"})
    await socket.send_input({"type": "websocket.connect"})
    await socket.receive_output(timeout=3)
    return socket


async def count(pause):
    socket = None
    if IDLE_SECONDS:
        socket = await connect()
        await asyncio.sleep(IDLE_SECONDS)
        print("idle consumer:", "failed" if socket.future.done() else "connected", flush=True)
    for n in itertools.count(1):
        try:
            if socket is None or socket.future.done():
                socket = await connect()
            await get_channel_layer().group_send(GROUP, {"type": "news", "text": str(n)})
            while (await socket.receive_output(timeout=3))["text"] != str(n):
                pass
            print("ok", n, flush=True)
        except Exception as error:
            print("failed", n, repr(error), flush=True)
        await asyncio.sleep(pause)


django.setup()
asyncio.run(count(int(sys.argv[1]) / 1000))
