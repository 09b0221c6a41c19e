package dev.kaptan.robustness.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.robustness.client.MemberClient;
import dev.kaptan.robustness.history.CallOutcome;
import dev.kaptan.robustness.model.EtcdModel;
import dev.kaptan.robustness.model.KeySpan;
import dev.kaptan.robustness.model.ModelComparison;
import dev.kaptan.robustness.model.ModelKeyValue;
import dev.kaptan.robustness.model.ModelRequest;
import dev.kaptan.robustness.model.ModelState;
import dev.kaptan.robustness.model.ModelTransition;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Sends over a thousand random requests from one client. Each response must exactly match the
 * model's.
 */
abstract class ModelContract extends ContractSupport {

    private static final int REQUESTS = 400;

    private SplittableRandom random;
    private ModelState state;
    private int counter;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void responsesMatchTheModel(long seed) {
        random = new SplittableRandom(seed);
        try (var client = new MemberClient(store().members().getLast().port())) {
            state = new ModelState(store().revision(), 0, new TreeMap<>(), new TreeMap<>());
            for (int i = 0; i < REQUESTS; i++) {
                var request = request();
                var actual = client.call(request, Duration.ofSeconds(20));
                assertThat(actual)
                        .as("seed " + seed + ", request " + i + ": " + request)
                        .isEqualTo(expected(request));
            }
            // Leftover leases would delete keys while other tests run.
            List.copyOf(state.leases().keySet())
                    .forEach(id ->
                            client.call(new ModelRequest.LeaseRevoke(id), Duration.ofSeconds(9)));
        }
    }

    private CallOutcome expected(ModelRequest request) {
        return switch (EtcdModel.apply(state, request)) {
            case ModelTransition.Applied(var next, var response, var changes) -> {
                state = next;
                yield new CallOutcome.Succeeded(next.revision(), response);
            }
            case ModelTransition.Rejected(var reason) -> new CallOutcome.Rejected(reason);
        };
    }

    private ModelRequest request() {
        return switch (random.nextInt(12)) {
            case 0 -> new ModelRequest.LeaseGrant(random.nextLong(1, Long.MAX_VALUE), 500);
            case 1 -> new ModelRequest.LeaseRevoke(lease());
            default -> operation(true);
        };
    }

    private ModelRequest.Operation operation(boolean nest) {
        return switch (random.nextInt(nest ? 8 : 5)) {
            case 0, 1 -> put();
            case 2 -> new ModelRequest.Delete(span(), random.nextBoolean());
            case 3, 4 ->
                    new ModelRequest.Get(
                            span(),
                            0,
                            random.nextInt(4),
                            false,
                            ModelRequest.ReadProjection.values()[random.nextInt(3)]);
            default -> transaction();
        };
    }

    private ModelRequest.Put put() {
        return new ModelRequest.Put(
                key(), "v" + counter++, random.nextInt(3) == 0 ? lease() : 0, random.nextBoolean());
    }

    /** Transactions that write a key twice would be rejected, so they are regenerated. */
    private ModelRequest.Operation transaction() {
        var compare = new ArrayList<ModelComparison>();
        for (int i = random.nextInt(3); i > 0; i--) {
            compare.add(comparison());
        }
        return new ModelRequest.Txn(compare, branch(), branch());
    }

    private List<ModelRequest.Operation> branch() {
        var operations = new ArrayList<ModelRequest.Operation>();
        var writes = new ArrayList<KeySpan>();
        for (int i = random.nextInt(4); i > 0; i--) {
            var operation = operation(false);
            switch (operation) {
                case ModelRequest.Put put when overlaps(writes, KeySpan.one(put.key())) -> {}
                case ModelRequest.Delete delete when overlaps(writes, delete.span()) -> {}
                case ModelRequest.Put put -> {
                    writes.add(KeySpan.one(put.key()));
                    operations.add(put);
                }
                case ModelRequest.Delete delete -> {
                    writes.add(delete.span());
                    operations.add(delete);
                }
                default -> operations.add(operation);
            }
        }
        return operations;
    }

    private boolean overlaps(List<KeySpan> others, KeySpan span) {
        return others.stream()
                .anyMatch(other ->
                        keys().stream().anyMatch(key -> other.contains(key) && span.contains(key)));
    }

    private ModelComparison comparison() {
        var relation = ModelComparison.Relation.values()[random.nextInt(4)];
        var there = state.items().getOrDefault(key(), new ModelKeyValue("", "", 0, 0, 0, 0));
        var operand =
                switch (random.nextInt(5)) {
                    case 0 -> new ModelComparison.Operand.Value(there.value());
                    case 1 -> new ModelComparison.Operand.Version(there.version());
                    case 2 -> new ModelComparison.Operand.CreateRevision(there.createRevision());
                    case 3 -> new ModelComparison.Operand.ModRevision(there.modRevision());
                    default -> new ModelComparison.Operand.Lease(there.lease());
                };
        return new ModelComparison(span(), relation, operand);
    }

    private long lease() {
        var leases = List.copyOf(state.leases().keySet());
        return leases.isEmpty() || random.nextInt(10) == 0
                ? 77_777
                : leases.stream().sorted().toList().get(random.nextInt(leases.size()));
    }

    private KeySpan span() {
        return switch (random.nextInt(4)) {
            case 0 -> KeySpan.prefix(prefix);
            case 1 -> new KeySpan(key(), key());
            default -> KeySpan.one(key());
        };
    }

    private List<String> keys() {
        var keys = new ArrayList<String>();
        for (char name = 'a'; name < 'g'; name++) {
            keys.add(key("" + name));
        }
        return keys;
    }

    private String key() {
        return keys().get(random.nextInt(keys().size()));
    }
}
