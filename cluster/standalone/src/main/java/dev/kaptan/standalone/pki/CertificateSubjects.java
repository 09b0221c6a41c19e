package dev.kaptan.standalone.pki;

import dev.kaptan.cluster.pki.CertificateProfile;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The certificates to create and the names in them.
 *
 * @param server the URL in the admin kubeconfig; null for no administrator
 * @param internalServer the URL in the services' kubeconfigs
 * @param hosts the hostnames and addresses of the servers
 * @param serviceAddress the first IP of the Service CIDR, at which Pods reach the API
 * @param nodes the nodes with an agent on this host
 * @param context the name of the administrator's context; null to derive it from the cluster's
 */
public record CertificateSubjects(
        @Nullable String server,
        String internalServer,
        List<String> hosts,
        String serviceAddress,
        List<Node> nodes,
        @Nullable String context) {

    /**
     * The kubeconfig file name for the node networking components, which read the Pods of all
     * nodes.
     */
    public static final String NETWORK = "network.conf";

    static final String ADMINISTRATOR = "kubeconfig";

    static final CertificateProfile KUBELET_CLIENT =
            CertificateProfile.component("kube-apiserver-kubelet-client");
    static final CertificateProfile FRONT_PROXY_CLIENT =
            CertificateProfile.component("front-proxy-client");
    static final CertificateProfile ETCD_CLIENT =
            CertificateProfile.component("kube-apiserver-etcd-client");

    public CertificateSubjects {
        hosts = List.copyOf(hosts);
        nodes = List.copyOf(nodes);
    }

    public CertificateSubjects(
            String server,
            String internalServer,
            List<String> hosts,
            String serviceAddress,
            List<Node> nodes) {
        this(server, internalServer, hosts, serviceAddress, nodes, null);
    }

    /**
     * A node that needs certificates.
     *
     * @param addresses its own addresses, which are added to the common {@code hosts}
     */
    public record Node(String name, List<String> addresses) {
        public Node {
            addresses = List.copyOf(addresses);
        }
    }

    /** Saves the only RSA key, which takes longer than all other keys together. */
    public CertificateSubjects withoutAdministrator() {
        return new CertificateSubjects(null, internalServer, hosts, serviceAddress, nodes, context);
    }

    /** An API user with its own kubeconfig. */
    record Client(String file, String server, CertificateProfile profile) {}

    List<Client> clients() {
        var all = new ArrayList<Client>();
        if (server != null) {
            all.add(
                    new Client(
                            ADMINISTRATOR,
                            server,
                            CertificateProfile.client("kubernetes-admin", "system:masters")));
        }
        all.add(
                new Client(
                        "scheduler.conf",
                        internalServer,
                        CertificateProfile.component("system:kube-scheduler")));
        all.add(
                new Client(
                        "controller-manager.conf",
                        internalServer,
                        CertificateProfile.component("system:kube-controller-manager")));
        all.add(
                new Client(
                        NETWORK,
                        internalServer,
                        CertificateProfile.component("system:kaptan-network")));
        for (var node : nodes) {
            all.add(
                    new Client(
                            "kubelet-" + node.name() + ".conf",
                            internalServer,
                            CertificateProfile.component(
                                    "system:node:" + node.name(), "system:nodes")));
        }
        return all;
    }

    CertificateProfile apiServer() {
        var names =
                new ArrayList<>(
                        List.of(
                                "kubernetes",
                                "kubernetes.default",
                                "kubernetes.default.svc",
                                "kubernetes.default.svc.cluster.local"));
        names.addAll(SubjectAltNames.names(hosts));
        var addresses = new ArrayList<>(SubjectAltNames.addresses(hosts));
        addresses.add(serviceAddress);
        return CertificateProfile.server("kube-apiserver", names, addresses);
    }

    CertificateProfile etcdServer() {
        return CertificateProfile.server(
                "kube-etcd", SubjectAltNames.names(hosts), SubjectAltNames.addresses(hosts));
    }

    /** Returns the profile of store members, which are both clients and servers of each other. */
    CertificateProfile etcdPeer() {
        return new CertificateProfile(
                "kube-etcd-peer",
                List.of(),
                SubjectAltNames.names(hosts),
                SubjectAltNames.addresses(hosts),
                Set.of(CertificateProfile.Usage.SERVER, CertificateProfile.Usage.CLIENT),
                CertificateProfile.KeyType.EC);
    }

    CertificateProfile kubeletServer(Node node) {
        var names = new ArrayList<>(SubjectAltNames.names(hosts));
        names.add(node.name());
        var addresses = new ArrayList<>(SubjectAltNames.addresses(hosts));
        addresses.addAll(node.addresses());
        return new CertificateProfile(
                "system:node:" + node.name(),
                List.of("system:nodes"),
                names,
                addresses,
                Set.of(CertificateProfile.Usage.SERVER),
                CertificateProfile.KeyType.EC);
    }
}
