package dev.kaptan.cli.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.encoder.EncoderBase;

import org.springframework.boot.json.JsonWriter;

/**
 * Writes each log event as one line of JSON, with field names from the <a
 * href="https://www.elastic.co/docs/reference/ecs">Elastic Common Schema</a>, which log collectors
 * support.
 */
final class EcsJsonEncoder extends EncoderBase<ILoggingEvent> {

    private static final byte[] EMPTY = {};
    private static final JsonWriter<ILoggingEvent> WRITER =
            JsonWriter.<ILoggingEvent>of(EcsJsonEncoder::members).withNewLineAtEnd();

    private static void members(JsonWriter.Members<ILoggingEvent> members) {
        members.add("@timestamp", event -> event.getInstant().toString());
        members.add("log.level", event -> event.getLevel().toString());
        members.add("message", ILoggingEvent::getFormattedMessage);
        members.add("log.logger", ILoggingEvent::getLoggerName);
        members.add("process.thread.name", ILoggingEvent::getThreadName);
        members.add("error.type", ILoggingEvent::getThrowableProxy)
                .whenNotNull()
                .as(IThrowableProxy::getClassName);
        members.add("error.message", ILoggingEvent::getThrowableProxy)
                .whenNotNull()
                .as(IThrowableProxy::getMessage);
        members.add("error.stack_trace", ILoggingEvent::getThrowableProxy)
                .whenNotNull()
                .as(ThrowableProxyUtil::asString);
    }

    @Override
    public byte[] headerBytes() {
        return EMPTY;
    }

    @Override
    public byte[] encode(ILoggingEvent event) {
        return WRITER.writeToString(event).getBytes(UTF_8);
    }

    @Override
    public byte[] footerBytes() {
        return EMPTY;
    }
}
