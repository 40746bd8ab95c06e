import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Scanner;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Sends bursts of simultaneous reads of one key to a LoadingCache, and prints the number of loads. A line of input has
 * expireAfterWrite, refreshAfterWrite, and each burst's time and number of reads. Times are in milliseconds.
 */
public final class Bursts {
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicInteger loads = new AtomicInteger();
    private final Queue<Runnable> backgroundTasks = new ConcurrentLinkedQueue<>();
    private final LoadingCache<String, Integer> cache;
    private volatile CountDownLatch databaseResponse;

    private Bursts(long expiryMs, long refreshMs) {
        cache = Caffeine.newBuilder()
                .ticker(nanos::get)
                .executor(backgroundTasks::add)
                .expireAfterWrite(Duration.ofMillis(expiryMs))
                .refreshAfterWrite(Duration.ofMillis(refreshMs))
                .build(key -> {
                    databaseResponse.await();
                    return loads.incrementAndGet();
                });
    }

    public static void main(String[] arguments) throws InterruptedException {
        Scanner input = new Scanner(System.in);
        while (input.hasNextLine()) {
            Scanner script = new Scanner(input.nextLine());
            Bursts bursts = new Bursts(script.nextLong(), script.nextLong());
            while (script.hasNext()) {
                bursts.send(script.nextLong(), script.nextInt());
            }
            System.out.println(bursts.loads);
        }
    }

    /** No load ends before every read has either returned or begun to wait. */
    private void send(long atMs, int reads) throws InterruptedException {
        nanos.set(Duration.ofMillis(atMs).toNanos());
        databaseResponse = new CountDownLatch(1);
        List<Thread> readers = new ArrayList<>();
        while (readers.size() < reads) {
            readers.add(new Thread(() -> cache.get("mug")));
        }
        readers.forEach(Thread::start);
        while (readers.stream().anyMatch(reader -> reader.getState() == Thread.State.RUNNABLE)) {
            Thread.sleep(1);
        }
        databaseResponse.countDown();
        for (Thread reader : readers) {
            reader.join();
        }
        while (!backgroundTasks.isEmpty()) {
            backgroundTasks.remove().run();
        }
    }
}
