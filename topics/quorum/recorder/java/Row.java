package recorder;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.cassandra.config.DatabaseDescriptor;
import org.apache.cassandra.db.ColumnFamilyStore;
import org.apache.cassandra.db.DecoratedKey;
import org.apache.cassandra.db.Keyspace;
import org.apache.cassandra.db.SinglePartitionReadCommand;
import org.apache.cassandra.db.rows.Cell;
import org.apache.cassandra.db.rows.UnfilteredRowIterator;
import org.apache.cassandra.locator.TokenMetadata;
import org.apache.cassandra.repair.messages.RepairOption;
import org.apache.cassandra.service.StorageService;
import org.apache.cassandra.utils.ByteBufferUtil;
import org.apache.cassandra.utils.FBUtilities;
import org.apache.cassandra.utils.progress.ProgressEventType;
import org.apache.cassandra.utils.progress.ProgressListener;

/** The row that stands for one of the model's keys, as this node stores it. */
record Row(String keyspace, String table, int key) {
    /** Some keys whose walk around the ring begins at this node. */
    static List<Integer> keysOfThisNode(int count) {
        TokenMetadata ring = StorageService.instance.getTokenMetadata();
        return IntStream.iterate(0, key -> key + 1).filter(key -> {
            var token = TokenMetadata.firstToken(ring.sortedTokens(), decorate(key).getToken());
            return Topology.node(ring.getEndpoint(token)) == Topology.self();
        }).limit(count).boxed().toList();
    }

    private static DecoratedKey decorate(int key) {
        return DatabaseDescriptor.getPartitioner().decorateKey(ByteBufferUtil.bytes(key));
    }

    private ColumnFamilyStore store() {
        return Keyspace.open(keyspace).getColumnFamilyStore(table);
    }

    List<Integer> replicas() {
        var replicas = Keyspace.open(keyspace).getReplicationStrategy().getNaturalReplicasForToken(decorate(key));
        return replicas.endpoints().stream().map(Topology::node).sorted().toList();
    }

    private SinglePartitionReadCommand read() {
        long now = FBUtilities.nowInSeconds();
        return SinglePartitionReadCommand.fullPartitionRead(store().metadata(), now, decorate(key));
    }

    /** What this replica would tell a coordinator: "v3", "tombstone" or "-". */
    String state() {
        var read = read();
        try (var controller = read.executionController(); var partitions = read.executeLocally(controller)) {
            if (!partitions.hasNext()) {
                return "-";
            }
            try (var partition = partitions.next()) {
                return describe(partition);
            }
        }
    }

    private static String describe(UnfilteredRowIterator partition) {
        if (!partition.hasNext()) {
            return "-";
        }
        Cell<?> cell = ((org.apache.cassandra.db.rows.Row) partition.next()).cells().iterator().next();
        return cell.isTombstone() ? "tombstone" : "v" + ByteBufferUtil.toInt(cell.buffer());
    }

    private boolean hasExpiredTombstone() {
        var read = read();
        try (var controller = read.executionController(); var stored = read.queryMemtableAndDisk(store(), controller)) {
            return !describe(stored).equals(state());
        }
    }

    void compactExpiredTombstone() {
        if (hasExpiredTombstone()) {
            store().forceBlockingFlush(ColumnFamilyStore.FlushReason.USER_FORCED);
            store().forceMajorCompaction();
        }
        if (hasExpiredTombstone()) {
            throw new IllegalStateException("compaction has kept an expired tombstone");
        }
    }

    /** Empties the table and applies its options. Truncating it would make this node ignore older hints. */
    void resetTable() {
        store().disableAutoCompaction();
        store().discardSSTables(Long.MAX_VALUE);
        store().clearUnsafe();
        store().updateSpeculationThreshold();
    }

    /** Runs "nodetool repair --full" for this row's token on these nodes. It fails if one of them is dead. */
    void repair(List<Integer> nodes) throws Exception {
        long token = decorate(key).getToken().getLongValue();
        var hosts = nodes.stream().map(node -> Topology.address(node).getHostAddressAndPort());
        var options = Map.of(
                RepairOption.COLUMNFAMILIES_KEY, table,
                RepairOption.PARALLELISM_KEY, "parallel",
                RepairOption.RANGES_KEY, (token - 1) + ":" + token,
                RepairOption.HOSTS_KEY, hosts.collect(Collectors.joining(",")));
        var ended = new CountDownLatch(1);
        ProgressListener listener = (tag, event) -> {
            if (event.getType() == ProgressEventType.COMPLETE) {
                ended.countDown();
            }
        };
        StorageService.instance.repair(keyspace, options, List.of(listener));
        ended.await();
    }
}
