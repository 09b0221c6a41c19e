package dev.kaptan.standalone.platform;

import java.util.function.Consumer;

/** Prints the results of the checks of {@code kaptan doctor}, one per line. */
public final class DoctorReportPrinter {

    private final Consumer<String> out;
    private boolean healthy = true;

    public DoctorReportPrinter(Consumer<String> out) {
        this.out = out;
    }

    public void ok(String result) {
        out.accept("ok    " + result);
    }

    public void note(String result) {
        out.accept("note  " + result);
    }

    /** Reports a problem; the message says how to fix it. */
    public void problem(String message) {
        healthy = false;
        out.accept("FIX   " + message);
    }

    public boolean isHealthy() {
        return healthy;
    }
}
