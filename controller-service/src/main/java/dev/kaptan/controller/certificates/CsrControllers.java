package dev.kaptan.controller.certificates;

import dev.kaptan.controller.loop.ControlLoop;
import dev.kaptan.controller.loop.ControllerContext;

/** The loops that bring CertificateSigningRequests from their creation to their end. */
public final class CsrControllers {

    private static final String ACCOUNT = "certificate-controller";

    private CsrControllers() {}

    /** Approves requests of nodes for themselves. */
    public static ControlLoop approving(ControllerContext context) {
        var serving = context.of("kaptan-serving-certificate-approver").client();
        var approver = new NodeCsrApprover(context.of(ACCOUNT).client(), serving);
        return new CsrController("certificate_approving", context, approver::take);
    }

    /** Signs what is approved. */
    public static ControlLoop signing(ClusterSigningCa authority, ControllerContext context) {
        var signing = new CsrSigner(authority, context.of(ACCOUNT).client(), context.clock());
        return new CsrController("certificate_signing", context, signing::take);
    }

    /** Deletes requests that have served their purpose. */
    public static ControlLoop cleaning(ControllerContext context) {
        var cleaner = new CsrCleaner(context.of(ACCOUNT).client(), context.clock());
        return new CsrController("certificate_cleaning", context, cleaner::take);
    }
}
