package dev.kaptan.proof.check;

import dev.kaptan.proof.history.Call;
import dev.kaptan.proof.history.History;
import dev.kaptan.proof.history.Outcome;
import dev.kaptan.proof.model.Request;

import java.util.stream.Stream;

/** Bounds the compacted revision at a given time. */
final class Compactions {

    private Compactions() {}

    /** Requests sent after {@code time} must not read below this revision. */
    static long acknowledged(History history, long time) {
        return history.calls().stream()
                .filter(call -> call.end() < time)
                .filter(call -> call.outcome() instanceof Outcome.Answered)
                .mapToLong(Compactions::revision)
                .reduce(history.before().compacted(), Math::max);
    }

    /** Requests answered by {@code time} may find everything below this revision compacted. */
    static long possible(History history, long time) {
        return Stream.concat(history.pending().stream(), history.calls().stream())
                .filter(call -> call.start() <= time)
                .filter(call -> !(call.outcome() instanceof Outcome.Refused))
                .mapToLong(Compactions::revision)
                .reduce(history.before().compacted(), Math::max);
    }

    private static long revision(Call call) {
        return call.request() instanceof Request.Compact(long revision) ? revision : 0;
    }
}
