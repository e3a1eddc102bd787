import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.data.redis.core.StringRedisTemplate;

@EnableAutoConfiguration
@Import(SpringSettings.class)
class SpringCounter {
  public static void main(String[] args) throws Exception {
    // Spring connects at the first command, so its slow startup is not part of any outage.
    var redis = SpringApplication.run(SpringCounter.class, args).getBean(StringRedisTemplate.class);
    Counter.run(() -> n -> redis.opsForValue().set("count", n));
  }
}
