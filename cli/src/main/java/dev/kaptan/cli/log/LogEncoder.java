package dev.kaptan.cli.log;

import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.EncoderBase;

/**
 * Writes log events as text or as JSON, as {@code KAPTAN_LOGGING_FORMAT} says: logback itself
 * cannot choose between encoders. Logback sets the properties, then starts it.
 */
public final class LogEncoder extends EncoderBase<ILoggingEvent> {

    private final PatternLayoutEncoder text = new PatternLayoutEncoder();
    private String format = "text";
    private Encoder<ILoggingEvent> chosen = text;

    /**
     * @param format {@code text} or {@code json}; anything else is an error, and text
     */
    public void setFormat(String format) {
        this.format = format;
    }

    /**
     * @param pattern of text
     */
    public void setPattern(String pattern) {
        text.setPattern(pattern);
    }

    @Override
    public void start() {
        if (format.equals("json")) {
            chosen = new EcsJsonEncoder();
        } else if (!format.equals("text")) {
            addError("set KAPTAN_LOGGING_FORMAT to text or json, not to '" + format + "'");
        }
        chosen.setContext(getContext());
        chosen.start();
        super.start();
    }

    @Override
    public byte[] headerBytes() {
        return chosen.headerBytes();
    }

    @Override
    public byte[] encode(ILoggingEvent event) {
        return chosen.encode(event);
    }

    @Override
    public byte[] footerBytes() {
        return chosen.footerBytes();
    }
}
