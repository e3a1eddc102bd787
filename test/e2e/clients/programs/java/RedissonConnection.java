import java.nio.file.*;
import java.time.Duration;
import org.redisson.*;
import org.redisson.api.*;
import org.redisson.config.*;

final class RedissonConnection {
  static RedissonClient open() throws Exception {
    // SNIPPET
    return redisson;
  }
}
