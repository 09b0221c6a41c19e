package dev.kaptan.service.certificate;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import javax.naming.NamingException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/**
 * The identity in a certificate's subject. Signers, approvers and authenticators all use this
 * class, so that they interpret a subject in the same way.
 *
 * @param commonNames the common names, usually only the user name
 * @param organizations the user's groups
 */
public record CertificateSubject(List<String> commonNames, List<String> organizations) {

    private static final String UID = "KUBERNETESUID";

    public CertificateSubject {
        commonNames = List.copyOf(commonNames);
        organizations = List.copyOf(organizations);
    }

    public static CertificateSubject of(X500Principal principal) {
        return new CertificateSubject(values(principal, "CN"), values(principal, "O"));
    }

    /** Returns the values of Kubernetes' attribute for the user's UID. */
    public static List<String> uids(X500Principal principal) {
        return values(principal, UID);
    }

    private static List<String> values(X500Principal principal, String type) {
        var values = new ArrayList<String>();
        try {
            String name =
                    principal.getName(X500Principal.RFC2253, Map.of("1.3.6.1.4.1.57683.2", UID));
            for (Rdn part : new LdapName(name).getRdns()) {
                collect(part, type, values);
            }
        } catch (NamingException e) {
            throw new IllegalStateException(
                    "cannot parse a distinguished name produced by the JDK", e);
        }
        return values;
    }

    /** Adds all of the RDN's values of the given type; a non-text value is added as "". */
    private static void collect(Rdn part, String type, List<String> values) throws NamingException {
        var attribute = part.toAttributes().get(type);
        for (int i = 0; attribute != null && i < attribute.size(); i++) {
            values.add(attribute.get(i) instanceof String text ? text : "");
        }
    }

    /**
     * Returns the common name, or null unless there is exactly one. Multiple names are ambiguous:
     * some programs use the first and others the last.
     */
    public @Nullable String user() {
        return commonNames.size() == 1 && !commonNames.getFirst().isEmpty()
                ? commonNames.getFirst()
                : null;
    }
}
