package dev.kaptan.cli.log;

import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.EncoderBase;

/**
 * Writes log events as text or JSON, depending on {@code KAPTAN_LOGGING_FORMAT}, because Logback
 * itself cannot choose between encoders. Logback sets the properties and then starts the encoder.
 */
public final class LogEncoder extends EncoderBase<ILoggingEvent> {

    private final PatternLayoutEncoder text = new PatternLayoutEncoder();
    private String format = "text";
    private Encoder<ILoggingEvent> delegate = text;

    /**
     * Sets the format, {@code text} or {@code json}. Any other value is reported as an error and
     * treated as {@code text}.
     */
    public void setFormat(String format) {
        this.format = format;
    }

    /** Sets the Logback pattern for the text format. */
    public void setPattern(String pattern) {
        text.setPattern(pattern);
    }

    @Override
    public void start() {
        if (format.equals("json")) {
            delegate = new EcsJsonEncoder();
        } else if (!format.equals("text")) {
            addError("KAPTAN_LOGGING_FORMAT must be text or json, not '" + format + "'");
        }
        delegate.setContext(getContext());
        delegate.start();
        super.start();
    }

    @Override
    public byte[] headerBytes() {
        return delegate.headerBytes();
    }

    @Override
    public byte[] encode(ILoggingEvent event) {
        return delegate.encode(event);
    }

    @Override
    public byte[] footerBytes() {
        return delegate.footerBytes();
    }
}
