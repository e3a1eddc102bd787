import jakarta.servlet.http.HttpSession;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.annotation.*;
import org.springframework.context.annotation.*;
import org.springframework.context.event.EventListener;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.listener.*;
import org.springframework.session.events.SessionExpiredEvent;
import org.springframework.web.bind.annotation.*;

/** A web application with a cache, a message listener and sessions. It prints `port N` once it has started. */
@EnableAutoConfiguration
@EnableCaching
@Import(SpringSettings.class)
@RestController
public class SpringShop {
  /** The messages that were received, and the IDs of the sessions that expired. */
  private static final Set<String> events = ConcurrentHashMap.newKeySet();

  private final StringRedisTemplate redis;

  SpringShop(StringRedisTemplate redis) {
    this.redis = redis;
  }

  public static void main(String[] args) {
    var environment = SpringApplication.run(SpringShop.class, args).getEnvironment();
    System.out.println("port " + environment.getProperty("local.server.port"));
  }

  @Bean
  static RedisMessageListenerContainer newsListener(RedisConnectionFactory connections) {
    var container = new RedisMessageListenerContainer();
    container.setConnectionFactory(connections);
    container.addMessageListener((message, pattern) -> events.add(message.toString()), new ChannelTopic("news"));
    return container;
  }

  @EventListener
  public void onExpiry(SessionExpiredEvent event) {
    events.add(event.getSessionId());
  }

  @GetMapping("/events")
  public String events() {
    return events.toString();
  }

  @GetMapping("/publish/{message}")
  public void publish(@PathVariable String message) {
    redis.convertAndSend("news", message);
  }

  @GetMapping("/cached")
  @Cacheable(cacheNames = "shop", key = "'value'")
  public String cached() {
    return UUID.randomUUID().toString();
  }

  @GetMapping("/evict")
  @CacheEvict(cacheNames = "shop", key = "'value'")
  public void evict() {}

  @GetMapping("/clear-cache")
  @CacheEvict(cacheNames = "shop", allEntries = true)
  public void clearCache() {}

  @GetMapping("/session/{seconds}")
  public String session(HttpSession session, @PathVariable int seconds) {
    session.setMaxInactiveInterval(seconds);
    return session.getId();
  }
}
