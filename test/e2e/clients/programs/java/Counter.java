import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/** The protocol of a counting program. See counting.ts. */
final class Counter {
  private static final long PAUSE_MS = Long.getLong("pause");
  /** Some clients throw if they cannot connect. This pause stands for the application's restart. */
  private static final long RESTART_MS = 1000;
  static final BufferedReader INPUT = new BufferedReader(new InputStreamReader(System.in));

  /** Waits for a line on stdin, connects, and then writes a counter until the process is killed. */
  static void run(Callable<Consumer<String>> connect) throws InterruptedException, IOException {
    System.out.println("loaded");
    INPUT.readLine();
    Consumer<String> write = null;
    for (int n = 1; ; n++) {
      try {
        if (write == null) write = connect.call();
        write.accept(String.valueOf(n));
        System.out.println("ok " + n);
      } catch (Exception error) {
        System.out.println("failed " + n + " " + error + ", caused by " + error.getCause());
      }
      Thread.sleep(write == null ? RESTART_MS : PAUSE_MS);
    }
  }
}
