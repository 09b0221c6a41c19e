package dev.kaptan.helpers.x509;

import static dev.kaptan.helpers.x509.MalformedX509Exception.require;

import dev.kaptan.helpers.GoStrings;
import dev.kaptan.helpers.net.IpAddress;

import java.math.BigInteger;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;

/** The extensions of a certificate or request (RFC 5280, 4.2), by their object identifiers. */
final class Extensions {
    private record Extension(boolean critical, byte[] value) {}

    private static final String SUBJECT_KEY_ID = "551d0e";
    private static final String KEY_USAGE = "551d0f";
    private static final String ALTERNATIVE_NAMES = "551d11";
    private static final String BASIC_CONSTRAINTS = "551d13";
    private static final String NAME_CONSTRAINTS = "551d1e";
    private static final String CRL_POINTS = "551d1f";
    private static final String POLICIES = "551d20";
    private static final String POLICY_MAPPINGS = "551d21";
    private static final String AUTHORITY_KEY_ID = "551d23";
    private static final String POLICY_CONSTRAINTS = "551d24";
    private static final String EXTENDED_KEY_USAGE = "551d25";
    private static final String INHIBIT_ANY_POLICY = "551d36";
    private static final String AUTHORITY_ACCESS = "2b06010505070101";

    private final Map<String, Extension> all = new LinkedHashMap<>();

    /** Adds the next element, which is a list of extensions. */
    void read(Der parent) {
        Der list = parent.next(Der.SEQUENCE, "malformed extensions");
        while (list.hasNext()) {
            Der extension = list.next(Der.SEQUENCE, "malformed extension");
            String id = extension.oid("malformed extension OID field");
            boolean critical = extension.flag("malformed extension critical field");
            byte[] value = extension.next(Der.OCTETS, "malformed extension value field").rest();
            require(
                    all.put(id, new Extension(critical, value)) == null,
                    "certificate contains duplicate extension");
        }
    }

    AlternativeNames alternativeNames() {
        Extension names = all.get(ALTERNATIVE_NAMES);
        return names == null ? AlternativeNames.NONE : AlternativeNames.read(new Der(names.value));
    }

    boolean isAuthority() {
        Extension basic = all.get(BASIC_CONSTRAINTS);
        if (basic == null) {
            return false;
        }
        String problem = "invalid basic constraints";
        Der constraints = new Der(basic.value).next(Der.SEQUENCE, problem);
        boolean authority = constraints.flag(problem);
        require(
                !constraints.nextIs(Der.INTEGER)
                        || constraints.smallInteger(Der.INTEGER, problem) >= 0,
                problem);
        return authority;
    }

    /** Checks the other extensions that Go parses in a certificate. */
    void check() {
        all.forEach((id, extension) -> {
            var value = new Der(extension.value);
            switch (id) {
                case KEY_USAGE -> value.bits("invalid key usage");
                case NAME_CONSTRAINTS -> checkNameConstraints(value);
                case POLICIES -> checkPolicies(value);
                case INHIBIT_ANY_POLICY ->
                        value.smallInteger(Der.INTEGER, "invalid inhibit any policy extension");
                case POLICY_CONSTRAINTS ->
                        value.next(Der.SEQUENCE, "invalid policy constraints extension");
                case POLICY_MAPPINGS -> checkMappings(value);
                case CRL_POINTS ->
                        checkList(value, Der.SEQUENCE, "invalid CRL distribution points");
                case EXTENDED_KEY_USAGE -> checkList(value, Der.OID, "invalid extended key usages");
                case SUBJECT_KEY_ID ->
                        checkUncritical(extension, Der.OCTETS, "subject key identifier");
                case AUTHORITY_KEY_ID ->
                        checkUncritical(extension, Der.SEQUENCE, "authority key identifier");
                case AUTHORITY_ACCESS -> {
                    checkUncritical(extension, Der.SEQUENCE, "authority info access");
                    checkList(value, Der.SEQUENCE, "invalid authority info access");
                }
                default -> {}
            }
        });
    }

    private static void checkUncritical(Extension extension, int tag, String name) {
        require(!extension.critical, name + " incorrectly marked critical");
        new Der(extension.value).next(tag, "invalid " + name);
    }

    private static void checkList(Der value, int tag, String problem) {
        Der list = value.next(Der.SEQUENCE, problem);
        while (list.hasNext()) {
            list.next(tag, problem);
        }
    }

    private static void checkMappings(Der value) {
        String problem = "invalid policy mappings extension";
        Der mappings = value.next(Der.SEQUENCE, problem);
        while (mappings.hasNext()) {
            Der mapping = mappings.next(Der.SEQUENCE, problem);
            mapping.next(Der.OID, problem);
            mapping.next(Der.OID, problem);
        }
    }

    private static void checkPolicies(Der value) {
        String problem = "invalid certificate policies";
        Der policies = value.next(Der.SEQUENCE, problem);
        var seen = new HashSet<String>();
        while (policies.hasNext()) {
            require(seen.add(policies.next(Der.SEQUENCE, problem).oid(problem)), problem);
        }
    }

    private static void checkNameConstraints(Der value) {
        String problem = "invalid NameConstraints extension";
        Der constraints = value.next(Der.SEQUENCE, problem);
        boolean any = false;
        for (int tag : new int[] {Der.CONSTRUCTED, Der.CONSTRUCTED + 1}) {
            Der subtrees =
                    constraints.nextIs(tag) ? constraints.next(problem) : new Der(new byte[0]);
            while (subtrees.hasNext()) {
                checkConstraint(subtrees.next(Der.SEQUENCE, problem).next(problem));
                any = true;
            }
        }
        require(!value.hasNext() && !constraints.hasNext(), problem);
        require(any, "empty name constraints extension");
    }

    private static void checkConstraint(Der name) {
        String text = name.latin1();
        boolean domain =
                !text.equals(".") && AlternativeNames.isDomain(text.replaceFirst("^\\.", ""));
        String constraint = " constraint " + GoStrings.quote(text);
        switch (name.tag() - Der.PRIMITIVE) {
            case AlternativeNames.DNS -> require(domain, "failed to parse dnsName" + constraint);
            case AlternativeNames.EMAIL ->
                    require(
                            domain && !text.startsWith("@"),
                            "failed to parse rfc822Name" + constraint);
            case AlternativeNames.URI ->
                    require(
                            domain && IpAddress.parseOrNull(text) == null,
                            "failed to parse URI" + constraint);
            case AlternativeNames.IP -> {
                int length = text.length();
                require(
                        length == 8 || length == 32,
                        "IP constraint contained value of length " + length);
                var mask = new BigInteger(1, name.rest(), length / 2, length / 2);
                require(
                        mask.signum() == 0
                                || mask.getLowestSetBit() + mask.bitCount()
                                        == length / 2 * Byte.SIZE,
                        "IP constraint contained invalid mask");
            }
            default -> {}
        }
    }
}
