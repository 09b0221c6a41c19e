package dev.kaptan.controller.certificates;

import dev.kaptan.service.certificate.CertificateRequest;

import org.bouncycastle.asn1.x509.GeneralName;
import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The <a
 * href="https://kubernetes.io/docs/reference/access-authn-authz/certificate-signing-requests/#kubernetes-signers">signers</a>
 * of a cluster, and what each of them signs. Objections are upstream's.
 */
enum BuiltInSigner {

    /** Client certificates of users. */
    API_CLIENT("kubernetes.io/kube-apiserver-client") {
        @Override
        String objection(CertificateRequest request, List<String> usages) {
            if (request.named().commonNames().size() > 1) {
                return "subject has several common names";
            }
            for (String usage : usages) {
                if (!usage.equals(CLIENT_AUTH) && !KEY_USAGES.contains(usage)) {
                    return "invalid usage for client certificate: " + usage;
                }
            }
            return usages.contains(CLIENT_AUTH)
                    ? ""
                    : "missing required usage for client certificate: " + CLIENT_AUTH;
        }
    },

    /** Client certificates of node agents. */
    KUBELET_CLIENT("kubernetes.io/kube-apiserver-client-kubelet") {
        @Override
        String objection(CertificateRequest request, List<String> usages) {
            if (!request.named().organizations().equals(NODES)) {
                return NOT_NODES;
            }
            for (var kind : SanType.values()) {
                if (!request.names(kind.tag).isEmpty()) {
                    return kind + NOT_ALLOWED;
                }
            }
            if (!isOfANode(request)) {
                return NOT_A_NODE;
            }
            return wrongUsages(usages, CLIENT_AUTH);
        }
    },

    /** Certificates by which the API server knows node agents. */
    KUBELET_SERVING("kubernetes.io/kubelet-serving") {
        @Override
        String objection(CertificateRequest request, List<String> usages) {
            if (!request.named().organizations().equals(NODES)) {
                return NOT_NODES;
            }
            if (request.names(SanType.DNS.tag).isEmpty()
                    && request.names(SanType.IP.tag).isEmpty()) {
                return "DNS or IP subjectAltName is required";
            }
            for (var kind : List.of(SanType.Email, SanType.URI)) {
                if (!request.names(kind.tag).isEmpty()) {
                    return kind + NOT_ALLOWED;
                }
            }
            String wrong = wrongUsages(usages, "server auth");
            if (!wrong.isEmpty()) {
                return wrong;
            }
            return isOfANode(request) ? "" : NOT_A_NODE;
        }
    };

    /** What the user names of node agents begin with. */
    static final String NODE_USER = "system:node:";

    private static final String CLIENT_AUTH = "client auth";
    private static final List<String> KEY_USAGES = List.of("digital signature", "key encipherment");
    private static final List<String> NODES = List.of("system:nodes");
    private static final String NOT_NODES = "subject organization is not system:nodes";
    private static final String NOT_A_NODE = "subject common name does not begin with " + NODE_USER;
    private static final String NOT_ALLOWED = " subjectAltNames are not allowed";

    /** Subject alternative names, in the order in which upstream looks at them. */
    private enum SanType {
        DNS(GeneralName.dNSName),
        Email(GeneralName.rfc822Name),
        IP(GeneralName.iPAddress),
        URI(GeneralName.uniformResourceIdentifier);

        private final int tag;

        SanType(int tag) {
            this.tag = tag;
        }
    }

    private final String signerName;

    BuiltInSigner(String signerName) {
        this.signerName = signerName;
    }

    /** The signer of a {@code spec.signerName}; null for those that are somebody else's. */
    static @Nullable BuiltInSigner named(String name) {
        return Arrays.stream(values())
                .filter(signer -> signer.signerName.equals(name))
                .findFirst()
                .orElse(null);
    }

    /** Why it does not sign a request; empty where it does. */
    abstract String objection(CertificateRequest request, List<String> usages);

    private static boolean isOfANode(CertificateRequest request) {
        String user = request.named().user();
        return user != null && user.startsWith(NODE_USER);
    }

    /** Keys that are no RSA keys encipher nothing, so that usage may be missing. */
    private static String wrongUsages(List<String> usages, String purpose) {
        Set<String> given = new HashSet<>(usages);
        boolean right =
                given.equals(Set.of("digital signature", "key encipherment", purpose))
                        || given.equals(Set.of("digital signature", purpose));
        if (right) {
            return "";
        }
        return purpose.equals(CLIENT_AUTH)
                ? "usages did not match [client auth digital signature key encipherment]"
                : "usages did not match [digital signature key encipherment server auth]";
    }
}
