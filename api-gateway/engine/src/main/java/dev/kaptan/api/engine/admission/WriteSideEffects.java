package dev.kaptan.api.engine.admission;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * What one attempt to write does beside writing: it warns the client, and takes things. Closing it
 * gives back whatever was not kept.
 */
public final class WriteSideEffects implements AutoCloseable {

    private final Set<String> warnings = new LinkedHashSet<>();
    private final List<Reservation> reservations = new ArrayList<>();
    private final Reinvocation reinvocation = new Reinvocation();

    Reinvocation reinvocation() {
        return reinvocation;
    }

    void warn(String text) {
        warnings.add(text);
    }

    public void warn(List<String> texts) {
        warnings.addAll(texts);
    }

    void add(Reservation reservation) {
        reservations.add(reservation);
    }

    /** Texts for Warning headers, each once. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** The write has happened. */
    public void keep() {
        reservations.forEach(Reservation::keep);
        reservations.clear();
    }

    /**
     * Nobody knows whether the write has happened, or still will: what it took stays taken until
     * those who compare it with the objects free it.
     */
    public void leave() {
        reservations.clear();
    }

    @Override
    public void close() {
        reservations.reversed().forEach(Reservation::giveBack);
        reservations.clear();
    }
}
