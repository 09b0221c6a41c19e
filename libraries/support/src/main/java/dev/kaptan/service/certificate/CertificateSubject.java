package dev.kaptan.service.certificate;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

import javax.naming.NamingException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/**
 * Whom a certificate names. Everything that signs, approves or admits reads it here: a certificate
 * that is a node's for its signer must not be somebody else's for a server.
 *
 * @param commonNames the user, as a rule
 * @param organizations the groups of the user
 */
public record CertificateSubject(List<String> commonNames, List<String> organizations) {

    public CertificateSubject {
        commonNames = List.copyOf(commonNames);
        organizations = List.copyOf(organizations);
    }

    public static CertificateSubject of(X500Principal principal) {
        var names = new ArrayList<String>();
        var organizations = new ArrayList<String>();
        try {
            for (Rdn part : new LdapName(principal.getName()).getRdns()) {
                collect(part, "CN", names);
                collect(part, "O", organizations);
            }
        } catch (NamingException e) {
            throw new IllegalStateException("the JDK wrote a name that it cannot read", e);
        }
        return new CertificateSubject(names, organizations);
    }

    /** A part may have several attributes, also of one type. Bytes stand for what is no text. */
    private static void collect(Rdn part, String type, List<String> values) throws NamingException {
        var attribute = part.toAttributes().get(type);
        for (int i = 0; attribute != null && i < attribute.size(); i++) {
            values.add(attribute.get(i) instanceof String text ? text : "");
        }
    }

    /**
     * The only common name. Null where there is none or there are several, of which some programs
     * take the first and others the last.
     */
    public @Nullable String user() {
        return commonNames.size() == 1 && !commonNames.getFirst().isEmpty()
                ? commonNames.getFirst()
                : null;
    }
}
