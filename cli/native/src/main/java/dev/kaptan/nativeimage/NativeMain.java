package dev.kaptan.nativeimage;

import dev.kaptan.cli.Main;
import dev.kaptan.cli.envtest.EnvtestApiServer;
import dev.kaptan.cli.envtest.EtcdStub;
import dev.kaptan.linux.CFunction;
import dev.kaptan.service.concurrent.CarrierStarvationGuard;
import dev.kaptan.standalone.supervisor.SupervisorMain;

import org.graalvm.nativeimage.ProcessProperties;
import org.graalvm.nativeimage.RuntimeOptions;
import org.graalvm.nativeimage.VMRuntime;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Properties;

/**
 * The entry point of the native executable. It does the work of the start script and of the {@code
 * java} launcher.
 *
 * <p>Kaptan starts its own processes as {@code kaptan [-DNAME=VALUE | -XmxSIZE | -XmnSIZE]...
 * MAIN-CLASS [ARGUMENT]...}. Any other command line is the user's. The runtime's own parser is off,
 * because it would also take such options from {@code kaptan explore -- java -Xmx1g}.
 */
public final class NativeMain {

    private static final List<String> PROXY_VARIABLES =
            List.of("http_proxy", "https_proxy", "no_proxy");

    private NativeMain() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        CFunction.bindAllWith(new FunctionPointerBinding());
        exportProxyVariables();
        setProperties();
        var launch = LaunchArguments.parse(List.of(args));
        launch.properties().forEach(System::setProperty);
        launch.heap().forEach(RuntimeOptions::set);
        if (System.getenv("KAPTAN_GC_LOG") != null && launch.heap().containsKey("MaxHeapSize")) {
            RuntimeOptions.set("PrintGC", launch.program() == LaunchArguments.Program.CLI);
        }
        VMRuntime.initialize(); // installs the signal handlers, once the options are set
        if (launch.program() != LaunchArguments.Program.SUPERVISOR
                && launch.program() != LaunchArguments.Program.ETCD) {
            CarrierStarvationGuard.start(new SchedulerCarriers());
        }
        var arguments = launch.arguments().toArray(String[]::new);
        switch (launch.program()) {
            case CLI -> Main.main(arguments);
            case SUPERVISOR -> SupervisorMain.main(arguments);
            case API_SERVER -> EnvtestApiServer.main(arguments);
            case ETCD -> EtcdStub.main(arguments);
        }
    }

    /**
     * curl and apt read some of these variables in lowercase only, and other programs in uppercase.
     * This must precede the first {@link System#getenv}, which copies the environment.
     */
    private static void exportProxyVariables() {
        for (var lower : PROXY_VARIABLES) {
            var upper = lower.toUpperCase(Locale.ROOT);
            var value = FunctionPointerBinding.variable(lower);
            value = value.isEmpty() ? FunctionPointerBinding.variable(upper) : value;
            if (!value.isEmpty()) {
                CFunction.SETENV.call(lower, value, 1);
                CFunction.SETENV.call(upper, value, 1);
            }
        }
    }

    private static void setProperties() throws IOException {
        var properties = new Properties();
        try (var file = NativeMain.class.getResourceAsStream("system.properties")) {
            properties.load(file);
        }
        var executable = Path.of(ProcessProperties.getExecutableName());
        properties.setProperty("kaptan.executable", executable.toString());
        properties.setProperty("kaptan.home", String.valueOf(executable.getParent()));
        properties.setProperty(
                "kaptan.checkout", System.getenv().getOrDefault("KAPTAN_CHECKOUT", ""));
        properties
                .stringPropertyNames()
                .forEach(name -> System.setProperty(name, properties.getProperty(name)));
    }
}
