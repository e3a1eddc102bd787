import io.lettuce.core.*;
import io.lettuce.core.api.*;
import io.lettuce.core.codec.*;
import io.lettuce.core.masterreplica.*;
import io.lettuce.core.resource.*;
import java.nio.file.*;
import java.time.Duration;

class LettuceCounter {
  public static void main(String[] args) throws Exception {
    Counter.run(() -> {
      // SNIPPET
      return n -> cache.sync().set("count", n);
    });
  }
}
