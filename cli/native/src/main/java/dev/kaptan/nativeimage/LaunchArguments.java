package dev.kaptan.nativeimage;

import dev.kaptan.cli.envtest.EnvtestApiServer;
import dev.kaptan.cli.envtest.EtcdStub;
import dev.kaptan.standalone.supervisor.install.CommandLineBuilder;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The command line of the executable; see {@link NativeMain}.
 *
 * @param heap the runtime's size options by name, in bytes
 * @param arguments those of the program
 */
record LaunchArguments(
        Program program,
        Map<String, String> properties,
        Map<String, Long> heap,
        List<String> arguments) {

    /** The main classes that the executable contains. */
    enum Program {
        CLI(CommandLineBuilder.MAIN_CLASS),
        SUPERVISOR(CommandLineBuilder.SUPERVISOR_CLASS),
        API_SERVER(EnvtestApiServer.class.getName()),
        ETCD(EtcdStub.class.getName());

        private final String mainClass;

        Program(String mainClass) {
            this.mainClass = mainClass;
        }
    }

    private static final Pattern PROPERTY = Pattern.compile("-D([^=]+)=(.*)", Pattern.DOTALL);
    private static final Pattern SIZE = Pattern.compile("-Xm([xn])(\\d{1,9})m");

    static LaunchArguments parse(List<String> args) {
        var properties = new HashMap<String, String>();
        var heap = new LinkedHashMap<String, Long>();
        for (int i = 0; i < args.size(); i++) {
            var property = PROPERTY.matcher(args.get(i));
            var size = SIZE.matcher(args.get(i));
            if (property.matches()) {
                properties.put(property.group(1), property.group(2));
            } else if (size.matches()) {
                heap.put(
                        size.group(1).equals("x") ? "MaxHeapSize" : "MaxNewSize",
                        Long.parseLong(size.group(2)) << 20);
            } else {
                for (var program : Program.values()) {
                    if (program.mainClass.equals(args.get(i))) {
                        return new LaunchArguments(
                                program, properties, heap, args.subList(i + 1, args.size()));
                    }
                }
                break;
            }
        }
        return new LaunchArguments(
                Program.CLI,
                Map.of("logback.configurationFile", "logback-quiet.xml"),
                Map.of(),
                args);
    }
}
