import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import org.apache.cassandra.config.DatabaseDescriptor;
import org.apache.cassandra.dht.Murmur3Partitioner;
import org.apache.cassandra.dht.Token;
import org.apache.cassandra.dht.tokenallocator.TokenAllocation;
import org.apache.cassandra.exceptions.ConfigurationException;
import org.apache.cassandra.locator.InetAddressAndPort;
import org.apache.cassandra.locator.NetworkTopologyStrategy;
import org.apache.cassandra.locator.SimpleSnitch;
import org.apache.cassandra.locator.TokenMetadata;
import org.apache.cassandra.utils.ByteBufferUtil;

/** Builds a ring with Cassandra's classes, and starts no node. Answers each command with a line of JSON. */
public final class Rings extends SimpleSnitch {
    private static final Murmur3Partitioner PARTITIONER = Murmur3Partitioner.instance;

    private final List<InetAddressAndPort> nodes = new ArrayList<>();
    private final Map<InetAddressAndPort, String> racks = new HashMap<>();
    private TokenMetadata ring;
    private NetworkTopologyStrategy strategy;

    public static void main(String[] arguments) throws UnknownHostException {
        DatabaseDescriptor.clientInitialization();
        DatabaseDescriptor.setPartitionerUnsafe(PARTITIONER);
        Rings rings = new Rings();
        DatabaseDescriptor.setEndpointSnitch(rings);
        Scanner input = new Scanner(System.in);
        while (input.hasNextLine()) {
            System.out.println("= " + rings.answer(input.nextLine().split(" ")));
        }
        System.exit(0);
    }

    @Override
    public String getRack(InetAddressAndPort node) {
        return racks.get(node);
    }

    private Object answer(String[] words) throws UnknownHostException {
        return switch (words[0]) {
            case "new" -> clear(words[1]);
            case "join" -> join(newNode(words[1]), Arrays.stream(words).skip(2).map(Rings::token).toList());
            case "allocate" -> allocate(newNode(words[1]), Integer.parseInt(words[2]));
            case "token" -> PARTITIONER.getToken(ByteBufferUtil.bytes(words[1]));
            case "replicas" -> replicas(token(words[1]));
            default -> throw new IllegalArgumentException("unknown command " + words[0]);
        };
    }

    private static Token token(String text) {
        return PARTITIONER.getTokenFactory().fromString(text);
    }

    private List<Token> clear(String replicas) {
        nodes.clear();
        ring = new TokenMetadata(this);
        strategy = new NetworkTopologyStrategy("shop", ring, this, Map.of(DATA_CENTER_NAME, replicas));
        return ring.sortedTokens();
    }

    private InetAddressAndPort newNode(String rack) throws UnknownHostException {
        InetAddressAndPort node = InetAddressAndPort.getByName("127.0.1." + (nodes.size() + 1));
        nodes.add(node);
        racks.put(node, rack);
        return node;
    }

    private Collection<Token> join(InetAddressAndPort node, Collection<Token> tokens) {
        ring.updateNormalTokens(tokens, node);
        return tokens;
    }

    /** Returns no tokens if Cassandra refuses, so that the node would not start. */
    private Collection<Token> allocate(InetAddressAndPort node, int tokens) {
        try {
            return join(node, TokenAllocation.allocateTokens(ring, strategy, node, tokens));
        } catch (ConfigurationException refusal) {
            return List.of();
        }
    }

    private List<Integer> replicas(Token position) {
        return strategy.calculateNaturalReplicas(position, ring).endpointList().stream().map(nodes::indexOf).toList();
    }
}
