import org.redisson.client.codec.StringCodec;

class RedissonCounter {
  public static void main(String[] args) throws Exception {
    Counter.run(() -> RedissonConnection.open().getBucket("count", StringCodec.INSTANCE)::set);
  }
}
