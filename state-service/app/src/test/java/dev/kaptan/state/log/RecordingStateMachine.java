package dev.kaptan.state.log;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records every entry and returns the number of earlier entries. Ignores empty entries. */
public class RecordingStateMachine implements ReplicatedStateMachine<Integer> {

    private final List<String> entries = new CopyOnWriteArrayList<>();
    private int applied;

    @Override
    public Integer apply(byte[] entry) {
        applied++;
        if (entry.length > 0) {
            entries.add(new String(entry, StandardCharsets.UTF_8));
        }
        return entries.size() - 1;
    }

    @Override
    public FrozenState freeze() {
        var frozen = List.copyOf(entries);
        return target -> {
            var out = new DataOutputStream(target);
            out.writeInt(frozen.size());
            for (var entry : frozen) {
                var bytes = entry.getBytes(StandardCharsets.UTF_8);
                out.writeInt(bytes.length);
                out.write(bytes);
            }
        };
    }

    @Override
    public void restore(InputStream snapshot) throws IOException {
        var in = new DataInputStream(snapshot);
        var restored = new ArrayList<String>();
        for (int left = in.readInt(); left > 0; left--) {
            restored.add(new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8));
        }
        entries.clear();
        entries.addAll(restored);
    }

    /** Echoes the request, since this state machine has no leader-only state. */
    @Override
    public byte[] query(byte[] request) {
        return request;
    }

    public List<String> entries() {
        return List.copyOf(entries);
    }

    /** Returns the number of entries applied individually rather than restored from a snapshot. */
    public int applied() {
        return applied;
    }
}
