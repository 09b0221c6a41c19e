package dev.kaptan.helpers.x509;

import static dev.kaptan.helpers.x509.MalformedX509Exception.require;

import dev.kaptan.helpers.GoStrings;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.net.GoUrl;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The subject alternative names (RFC 5280, 4.2.1.6) of the four types that Go reads. */
public record AlternativeNames(List<Name> all) {
    public static final int EMAIL = 1;
    public static final int DNS = 2;
    public static final int URI = 6;
    public static final int IP = 7;
    static final AlternativeNames NONE = new AlternativeNames(List.of());

    /**
     * @param value has one character for each byte of an address
     */
    public record Name(int type, String value) {}

    private static final Pattern DOMAIN =
            Pattern.compile("(?:[!-~&&[^.]]++(?:\\.[!-~&&[^.]]++)*+)?");

    public AlternativeNames {
        all = List.copyOf(all);
    }

    public List<String> of(int type) {
        return all.stream().filter(name -> name.type == type).map(Name::value).toList();
    }

    static AlternativeNames read(Der value) {
        var all = new ArrayList<Name>();
        Der names = value.next(Der.SEQUENCE, "invalid subject alternative names");
        while (names.hasNext()) {
            Der name = names.next("invalid subject alternative name");
            int type = name.tag() - Der.PRIMITIVE;
            String text = name.latin1();
            switch (type) {
                case EMAIL -> requireAscii(text, "rfc822Name");
                case DNS -> requireAscii(text, "dNSName");
                case URI -> checkUri(text);
                case IP ->
                        require(
                                text.length() == 4 || text.length() == 16,
                                "cannot parse IP address of length " + text.length());
                default -> {
                    continue;
                }
            }
            all.add(new Name(type, text));
        }
        return new AlternativeNames(all);
    }

    private static void requireAscii(String text, String type) {
        require(text.chars().allMatch(each -> each < 0x80), "SAN " + type + " is malformed");
    }

    /** Go only requires that no label is empty and that all characters are visible. */
    static boolean isDomain(String name) {
        return DOMAIN.matcher(name).matches();
    }

    private static void checkUri(String uri) {
        requireAscii(uri, "uniformResourceIdentifier");
        String problem = "cannot parse URI " + GoStrings.quote(uri) + ": ";
        String host;
        try {
            host = GoUrl.parse(uri).host();
        } catch (UserException malformed) {
            throw new MalformedX509Exception(problem + malformed.getMessage());
        }
        require(isDomain(host), problem + "invalid domain");
    }
}
