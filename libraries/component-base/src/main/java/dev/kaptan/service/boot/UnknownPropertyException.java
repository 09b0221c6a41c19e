package dev.kaptan.service.boot;

import dev.kaptan.helpers.UserException;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Thrown for a property or an environment variable that names no setting. */
final class UnknownPropertyException extends UserException {

    private static final long serialVersionUID = 1L;

    UnknownPropertyException(String message) {
        super(message);
    }

    /** Reports it without a stack trace. */
    static final class Analyzer extends AbstractFailureAnalyzer<UnknownPropertyException> {
        @Override
        protected FailureAnalysis analyze(Throwable failure, UnknownPropertyException cause) {
            return new FailureAnalysis(
                    String.valueOf(cause.getMessage()), "Correct or remove it.", cause);
        }
    }
}
