package dev.kaptan.controller.certificates;

import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.controller.ControlLoop;

/** Creates the controllers that approve, sign and clean up CertificateSigningRequests. */
public final class CsrControllerFactory {

    private static final String ACCOUNT = "certificate-controller";

    private CsrControllerFactory() {}

    /** Creates the controller that approves nodes' requests for their own certificates. */
    public static ControlLoop approving(ManagerContext context) {
        var serving = context.of("kaptan-serving-certificate-approver").client();
        var approver = new NodeCsrApprover(context.of(ACCOUNT).client(), serving);
        return new CsrController("certificate_approving", context, approver::take);
    }

    /** Creates the controller that signs approved requests. */
    public static ControlLoop signing(ClusterSigningCa authority, ManagerContext context) {
        var csrSigner = new CsrSigner(authority, context.of(ACCOUNT).client(), context.clock());
        return new CsrController("certificate_signing", context, csrSigner::take);
    }

    /** Creates the controller that deletes old requests. */
    public static ControlLoop cleaning(ManagerContext context) {
        var cleaner = new CsrCleaner(context.of(ACCOUNT).client(), context.clock());
        return new CsrController("certificate_cleaning", context, cleaner::take);
    }
}
