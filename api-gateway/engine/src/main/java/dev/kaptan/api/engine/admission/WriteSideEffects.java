package dev.kaptan.api.engine.admission;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The warnings and reservations of one write attempt. Closing it releases all uncommitted
 * reservations.
 */
public final class WriteSideEffects implements AutoCloseable {

    private final Set<String> warnings = new LinkedHashSet<>();
    private final List<Reservation> reservations = new ArrayList<>();
    private final ChainReinvocationState reinvocation = new ChainReinvocationState();

    ChainReinvocationState reinvocation() {
        return reinvocation;
    }

    void warn(String text) {
        warnings.add(text);
    }

    public void warn(List<String> texts) {
        warnings.addAll(texts);
    }

    /** Takes over the warnings and reservations of a detached request. */
    public void addAll(WriteSideEffects other) {
        warnings.addAll(other.warnings);
        reservations.addAll(other.reservations);
    }

    void add(Reservation reservation) {
        reservations.add(reservation);
    }

    /** Returns the deduplicated messages for Warning headers. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** Commits the reservations after a successful write. */
    public void commit() {
        reservations.forEach(Reservation::commit);
        reservations.clear();
    }

    /**
     * Keeps the reservations when the outcome of the write is unknown. If the write failed, a
     * periodic repair frees them later.
     */
    public void retainReservations() {
        reservations.clear();
    }

    @Override
    public void close() {
        reservations.reversed().forEach(Reservation::release);
        reservations.clear();
    }
}
