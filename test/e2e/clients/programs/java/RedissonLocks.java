import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.redisson.api.RedissonClient;

/**
 * Counts by acquiring one new lock after another, and releases none. A second line on stdin makes another client try
 * each of those locks. The program then prints `held twice: N of M`.
 */
class RedissonLocks {
  /** Longer than any test, so that no lease expires. */
  private static final long LEASE_MINUTES = 30;
  private static final List<String> held = new CopyOnWriteArrayList<>();

  public static void main(String[] args) throws Exception {
    Counter.run(() -> {
      RedissonClient owner = RedissonConnection.open();
      new Thread(RedissonLocks::compete).start();
      return n -> {
        if (!tryLock(owner, "lock:" + n)) throw new IllegalStateException("The lock is taken.");
        held.add("lock:" + n);
      };
    });
  }

  private static void compete() {
    try {
      Counter.INPUT.readLine();
      RedissonClient rival = RedissonConnection.open();
      List<String> names = List.copyOf(held);
      long acquired = names.stream().filter(name -> tryLock(rival, name)).count();
      System.out.println("held twice: " + acquired + " of " + names.size());
    } catch (Exception error) {
      error.printStackTrace();
    }
  }

  private static boolean tryLock(RedissonClient client, String name) {
    try {
      return client.getLock(name).tryLock(0, LEASE_MINUTES, TimeUnit.MINUTES);
    } catch (InterruptedException error) {
      throw new IllegalStateException(error);
    }
  }
}
