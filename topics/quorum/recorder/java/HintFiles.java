package org.apache.cassandra.hints;

import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.cassandra.config.DatabaseDescriptor;
import org.apache.cassandra.io.util.File;
import org.apache.cassandra.schema.SchemaConstants;
import recorder.Internals;
import recorder.Topology;
import recorder.Waiter;

/** A node's hints. This class is in Cassandra's package, because the classes that it uses are not public. */
public final class HintFiles {
    private HintFiles() {}

    /** The nodes for which there is a hint that has not expired. Deletes the files without one. */
    public static SortedSet<Integer> owners() throws Exception {
        SortedSet<Integer> owners = new TreeSet<>();
        for (HintsStore store : flushedStores()) {
            for (HintsDescriptor descriptor : descriptors(store)) {
                if (hasLiveHint(descriptor)) {
                    owners.add(Topology.node(store.address()));
                } else {
                    delete(store, descriptor);
                }
            }
        }
        return owners;
    }

    /** A repair logs its progress in a system keyspace, whose hints do not count. */
    private static boolean hasLiveHint(HintsDescriptor descriptor) {
        List<Hint> hints = new ArrayList<>();
        try (HintsReader reader = HintsReader.open(file(descriptor))) {
            reader.forEach(page -> page.hintsIterator().forEachRemaining(hints::add));
        }
        return hints.stream().anyMatch(hint -> !SchemaConstants.isSystemKeyspace(hint.mutation.getKeyspaceName()));
    }

    private static void delete(HintsStore store, HintsDescriptor descriptor) {
        if (descriptors(store).remove(descriptor)) {
            store.delete(descriptor);
        }
    }

    /** One attempt to deliver each file of hints for this node, unless it is considered dead. */
    public static List<Runnable> deliveries(int owner) throws Exception {
        List<Runnable> deliveries = new ArrayList<>();
        for (HintsStore store : flushedStores()) {
            if (Topology.node(store.address()) == owner && store.isLive()) {
                descriptors(store).forEach(descriptor -> deliveries.add(() -> deliver(store, descriptor)));
            }
        }
        return deliveries;
    }

    public static void deleteAll() throws Exception {
        flushedStores().forEach(HintsStore::deleteAllHints);
    }

    private static void deliver(HintsStore store, HintsDescriptor descriptor) {
        try (var sender = HintsDispatcher.create(file(descriptor), null, store.address(), store.hostId, () -> false)) {
            // The dispatcher also reports success if it was interrupted.
            if (sender.dispatch() && !Waiter.isThisThreadAborted()) {
                delete(store, descriptor);
            }
        }
    }

    private static List<HintsStore> flushedStores() throws Exception {
        HintsWriteExecutor writer = Internals.get(HintsService.instance, "writeExecutor");
        writer.flushBufferPool(Internals.get(HintsService.instance, "bufferPool"));
        writer.closeAllWriters().get();
        return HintsService.instance.getCatalog().stores().toList();
    }

    private static Deque<HintsDescriptor> descriptors(HintsStore store) {
        return Internals.get(store, "dispatchDequeue");
    }

    private static File file(HintsDescriptor descriptor) {
        return descriptor.file(DatabaseDescriptor.getHintsDirectory());
    }
}
