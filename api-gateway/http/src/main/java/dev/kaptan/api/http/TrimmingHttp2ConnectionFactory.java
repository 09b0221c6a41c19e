package dev.kaptan.api.http;

import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpTokens;
import org.eclipse.jetty.http2.HTTP2Connection;
import org.eclipse.jetty.http2.hpack.HpackDecoder;
import org.eclipse.jetty.http2.hpack.HpackException;
import org.eclipse.jetty.http2.hpack.internal.MetaDataBuilder;
import org.eclipse.jetty.http2.server.HTTP2ServerConnectionFactory;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;

import java.lang.reflect.Field;

/**
 * Serves HTTP/2, and trims the white space around header values as HTTP/1.1 does. RFC 9113, 8.2.1
 * forbids it, but Go sends and accepts it. Jetty has no option for this, so a private field of its
 * header decoder is replaced.
 */
final class TrimmingHttp2ConnectionFactory extends HTTP2ServerConnectionFactory {

    private static final Field BUILDER = builderField();

    TrimmingHttp2ConnectionFactory(HttpConfiguration http) {
        super(http);
    }

    private static Field builderField() {
        try {
            Field field = HpackDecoder.class.getDeclaredField("_builder");
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw new LinkageError("this version of Jetty has another HPACK decoder", e);
        }
    }

    @Override
    public Connection newConnection(Connector connector, EndPoint endPoint) {
        var connection = (HTTP2Connection) super.newConnection(connector, endPoint);
        HpackDecoder decoder = connection.getSession().getParser().getHpackDecoder();
        try {
            BUILDER.set(decoder, new TrimmingBuilder(decoder.getMaxHeaderListSize()));
        } catch (IllegalAccessException e) {
            throw new LinkageError("cannot configure Jetty's HPACK decoder", e);
        }
        return connection;
    }

    private static final class TrimmingBuilder extends MetaDataBuilder {

        private static final String ILLEGAL_VALUE = "Illegal header value %s";

        TrimmingBuilder(int maxSize) {
            super(maxSize);
        }

        @Override
        public void streamException(String format, Object... arguments) {
            if (!(format.equals(ILLEGAL_VALUE) && isOnlyPadded(String.valueOf(arguments[0])))) {
                super.streamException(format, arguments);
            }
        }

        @Override
        public void emit(HttpField field) throws HpackException.SessionException {
            String value = field.getValue();
            if (value == null || trim(value).length() == value.length()) {
                super.emit(field);
            } else if (field.getName().startsWith(":")) {
                super.streamException(ILLEGAL_VALUE, value);
            } else {
                super.emit(new HttpField(field.getHeader(), field.getName(), trim(value)));
            }
        }

        private static boolean isOnlyPadded(String value) {
            return HttpTokens.isLegalFieldValue(trim(value));
        }

        /** Unlike {@link String#strip}, keeps line breaks and other illegal characters. */
        private static String trim(String value) {
            int start = 0;
            int end = value.length();
            while (start < end && isBlank(value.charAt(start))) {
                start++;
            }
            while (start < end && isBlank(value.charAt(end - 1))) {
                end--;
            }
            return value.substring(start, end);
        }

        private static boolean isBlank(char character) {
            return character == ' ' || character == '\t';
        }
    }
}
