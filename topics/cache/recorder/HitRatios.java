import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.Arrays;
import java.util.Random;
import java.util.Scanner;

/** Reads three lines for each workload: the capacity, each key's size, and the requests. Prints each run's hits. */
public final class HitRatios {
    private static final int RUNS = 10;

    public static void main(String[] arguments) {
        Scanner input = new Scanner(System.in);
        while (input.hasNextLine()) {
            long capacity = Long.parseLong(input.nextLine());
            int[] sizes = numbers(input.nextLine());
            int[] requests = numbers(input.nextLine());
            int[] hits = new int[RUNS];
            Arrays.setAll(hits, run -> countHits(capacity, sizes, requests, run));
            System.out.println(Arrays.toString(hits));
        }
    }

    private static int[] numbers(String line) {
        return Arrays.stream(line.split(" ")).mapToInt(Integer::parseInt).toArray();
    }

    private static int countHits(long capacity, int[] sizes, int[] requests, int run) {
        // Caffeine's hash has no salt, so each run renames the keys to get other collisions in the sketch.
        Long[] names = new Random(run).longs(sizes.length).boxed().toArray(Long[]::new);
        Caffeine<Object, Object> builder = Caffeine.newBuilder().executor(Runnable::run);
        Cache<Long, Integer> cache = Arrays.stream(sizes).allMatch(size -> size == 1)
                ? builder.maximumSize(capacity).build()
                : builder.maximumWeight(capacity).weigher((Long key, Integer size) -> size).build();
        int hits = 0;
        for (int key : requests) {
            if (cache.getIfPresent(names[key]) == null) {
                cache.put(names[key], sizes[key]);
            } else {
                hits++;
                // Otherwise the policy learns of hits in batches, and misses some.
                cache.cleanUp();
            }
        }
        return hits;
    }
}
