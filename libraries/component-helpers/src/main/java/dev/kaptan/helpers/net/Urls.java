package dev.kaptan.helpers.net;

import dev.kaptan.helpers.UserException;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;

/** Parses the URLs that a user gives, in an option or in a file. */
public final class Urls {
    private Urls() {}

    /**
     * @throws UserException if the text is no URI (RFC 2396)
     */
    public static URI parse(String text) {
        try {
            return new URI(text);
        } catch (URISyntaxException e) {
            throw new UserException(
                    "'%s' is not a URL such as https://host:port: %s"
                            .formatted(text, e.getReason().toLowerCase(Locale.ROOT)));
        }
    }
}
