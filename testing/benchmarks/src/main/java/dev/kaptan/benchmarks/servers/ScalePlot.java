package dev.kaptan.benchmarks.servers;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Line charts in SVG, side by side, over a logarithmic axis of Pod counts. */
record ScalePlot(List<Integer> pods, List<Panel> panels) {

    private static final int WIDTH = 320;
    private static final int HEIGHT = 220;
    private static final int MARGIN = 55;
    private static final int GRID_LINES = 4;
    private static final int LINE_HEIGHT = 18;

    /** One chart, with a value of each control plane per Pod count. */
    record Panel(String title, Map<Side, List<Double>> values) {

        /** Returns a round number above all values. */
        double top() {
            double step =
                    Collections.max(values.values().stream().flatMap(List::stream).toList())
                            / GRID_LINES;
            double magnitude = Math.pow(10, Math.max(0, Math.floor(Math.log10(step))));
            return GRID_LINES * magnitude * Math.max(1, Math.ceil(step / magnitude));
        }
    }

    String svg() {
        var charts =
                IntStream.range(0, panels.size())
                        .mapToObj(i ->
                                format(
                                        "<g transform='translate(%d %d)'>%n%s</g>%n",
                                        MARGIN + i * (WIDTH + 2 * MARGIN),
                                        MARGIN,
                                        chart(panels.get(i))))
                        .collect(Collectors.joining());
        return format(
                """
                <svg xmlns='http://www.w3.org/2000/svg' width='%d' height='%d'
                 font-family='sans-serif' font-size='12'>
                <rect width='100%%' height='100%%' fill='white'/>
                %s</svg>
                """,
                panels.size() * (WIDTH + 2 * MARGIN), HEIGHT + 2 * MARGIN, charts);
    }

    private String chart(Panel panel) {
        DoubleUnaryOperator y = value -> HEIGHT * (1 - value / panel.top());
        var svg = new StringBuilder(label(WIDTH / 2.0, -25, "middle", panel.title()));
        for (int i = 0; i <= GRID_LINES; i++) {
            double value = panel.top() * i / GRID_LINES;
            svg.append(
                    format(
                            "<path d='M0 %.1f h%d' stroke='#ddd'/>%n",
                            y.applyAsDouble(value), WIDTH));
            svg.append(label(-8, y.applyAsDouble(value) + 4, "end", format("%,.0f", value)));
        }
        pods.forEach(
                count -> svg.append(label(x(count), HEIGHT + 18, "middle", format("%,d", count))));
        svg.append(label(WIDTH / 2.0, HEIGHT + 38, "middle", "Pods"));
        int legendY = 0;
        for (var line : new TreeMap<>(panel.values()).entrySet()) {
            legendY += LINE_HEIGHT;
            svg.append(
                    series(
                            line.getKey().title(),
                            color(line.getKey()),
                            legendY,
                            line.getValue(),
                            y));
        }
        return svg.toString();
    }

    private static String color(Side side) {
        return switch (side) {
            case JVM -> "#0072b2";
            case NATIVE -> "#009e73";
            case BASELINE -> "#999999";
            case SERVICES -> "#cc79a7";
            case SERVICES_ON_ETCD -> "#e69f00";
            case KUBERNETES -> "#d55e00";
        };
    }

    private String series(
            String name, String color, int legendY, List<Double> values, DoubleUnaryOperator y) {
        var points =
                IntStream.range(0, pods.size())
                        .mapToObj(i ->
                                format("%.1f,%.1f", x(pods.get(i)), y.applyAsDouble(values.get(i))))
                        .collect(Collectors.joining(" "));
        return format(
                """
                <polyline points='%s' fill='none' stroke='%s' stroke-width='2'/>
                <text x='8' y='%d' fill='%s'>%s</text>
                """,
                points, color, legendY, color, name);
    }

    private double x(int count) {
        double least = Collections.min(pods);
        double range = Math.log(Collections.max(pods) / least);
        return range == 0 ? 0 : WIDTH * Math.log(count / least) / range;
    }

    private static String label(double x, double y, String anchor, String text) {
        return format("<text x='%.1f' y='%.1f' text-anchor='%s'>%s</text>%n", x, y, anchor, text);
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
    private static String format(String template, Object... values) {
        return String.format(Locale.ROOT, template, values);
    }
}
