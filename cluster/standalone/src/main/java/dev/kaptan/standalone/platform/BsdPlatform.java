package dev.kaptan.standalone.platform;

import java.nio.file.Path;

/**
 * The platform for macOS and the BSDs, where containers run in a virtual machine or are simulated.
 */
final class BsdPlatform extends PosixPlatform {

    private static final int SIGSTOP = 17;
    private static final int SIGCONT = 19;

    BsdPlatform() {
        super(SIGSTOP, SIGCONT);
    }

    @Override
    public boolean isContainerHost() {
        return false;
    }

    @Override
    public BootService bootService(String name, Path dataDirectory) {
        return BootService.UNSUPPORTED;
    }

    @Override
    public void checkHost(
            DoctorReportPrinter diagnosis, boolean simulated, boolean hasPods, Path networkTools) {
        if (!simulated) {
            diagnosis.note(
                    "real containers are supported on Linux only: use kaptan up --engine"
                            + " simulated");
        }
    }
}
