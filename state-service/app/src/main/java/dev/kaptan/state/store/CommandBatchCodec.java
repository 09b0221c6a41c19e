package dev.kaptan.state.store;

import dev.kaptan.state.codec.BytesReader;
import dev.kaptan.state.codec.BytesWriter;
import dev.kaptan.state.mvcc.CommandDecoder;
import dev.kaptan.state.mvcc.CommandEncoder;
import dev.kaptan.state.mvcc.StoreCommand;

import java.util.ArrayList;
import java.util.List;

/** Encodes several commands as one log entry, so that they share one disk sync. */
final class CommandBatchCodec {

    private CommandBatchCodec() {}

    static byte[] encode(StoreCommand command) {
        var out = new BytesWriter(256);
        new CommandEncoder(out).write(command);
        return out.toByteArray();
    }

    static byte[] join(List<byte[]> commands) {
        if (commands.size() == 1) {
            return commands.getFirst();
        }
        var out = new BytesWriter(commands.stream().mapToInt(each -> each.length).sum());
        commands.forEach(out::raw);
        return out.toByteArray();
    }

    static List<StoreCommand> decode(byte[] entry) {
        var in = new BytesReader(entry);
        var reader = new CommandDecoder(in);
        var commands = new ArrayList<StoreCommand>();
        while (in.hasMore()) {
            commands.add(reader.read());
        }
        return commands;
    }
}
