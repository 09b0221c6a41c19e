import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.MapFunction;
import org.apache.flink.api.common.state.CheckpointListener;
import org.apache.flink.api.common.state.ListState;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.connector.source.util.ratelimit.RateLimiterStrategy;
import org.apache.flink.connector.datagen.source.DataGeneratorSource;
import org.apache.flink.runtime.state.FunctionInitializationContext;
import org.apache.flink.runtime.state.FunctionSnapshotContext;
import org.apache.flink.streaming.api.checkpoint.CheckpointedFunction;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.sink.v2.DiscardingSink;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Adds a stream of numbers, and prints the result of each checkpoint once that is complete. */
public final class Sum
        implements MapFunction<Long, Long>, CheckpointedFunction, CheckpointListener {

    private final Map<Long, String> pending = new HashMap<>();
    private transient ListState<String> state;
    private String origin;
    private long count;
    private long sum;

    public static void main(String[] args) throws Exception {
        var job = StreamExecutionEnvironment.getExecutionEnvironment();
        var numbers =
                new DataGeneratorSource<>(
                        index -> index + 1,
                        Long.MAX_VALUE,
                        RateLimiterStrategy.perSecond(10),
                        Types.LONG);
        job.fromSource(numbers, WatermarkStrategy.noWatermarks(), "numbers")
                .map(new Sum())
                .sinkTo(new DiscardingSink<>());
        job.execute();
    }

    @Override
    public void initializeState(FunctionInitializationContext context) throws Exception {
        state =
                context.getOperatorStateStore()
                        .getListState(new ListStateDescriptor<>("result", Types.STRING));
        var last =
                (context.isRestored() ? state.get().iterator().next() : UUID.randomUUID() + " 0 0")
                        .split(" ");
        origin = last[0];
        count = Long.parseLong(last[1]);
        sum = Long.parseLong(last[2]);
    }

    @Override
    public Long map(Long number) {
        count++;
        sum += number;
        return sum;
    }

    @Override
    public void snapshotState(FunctionSnapshotContext context) throws Exception {
        var result = origin + " " + count + " " + sum;
        state.update(List.of(result));
        pending.put(context.getCheckpointId(), result);
    }

    @Override
    public void notifyCheckpointComplete(long checkpoint) {
        var result = pending.remove(checkpoint);
        if (result != null) {
            System.out.println("result " + result);
        }
    }
}
