// Uses a cluster through fabric8's client, and prints "ok WHAT" or "not ok WHAT" for each use.
// The cluster must have a running pod "web".
import io.fabric8.kubernetes.api.model.*;
import io.fabric8.kubernetes.client.*;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.*;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.*;

public class Fabric8 {
    static final KubernetesClient client = new KubernetesClientBuilder()
        .withConfig(new ConfigBuilder().withNamespace("default").build()).build();
    static final BlockingQueue<String> seen = new LinkedBlockingQueue<>();

    static String next() throws Exception { return seen.poll(60, TimeUnit.SECONDS); }

    static void check(String what, String wanted, Callable<String> use) {
        String got;
        try {
            got = use.call();
        } catch (Exception e) {
            got = e.toString();
        }
        System.out.println(wanted.equals(got) ? "ok " + what : "not ok " + what + ": " + got);
        seen.clear();
    }

    static void createChangeDelete(String name) {
        var map = client.resource(new ConfigMapBuilder().withNewMetadata().withName(name)
            .addToLabels("of", name).endMetadata().build());
        map.serverSideApply();
        map.edit(old -> new ConfigMapBuilder(old).withData(Map.of("k", "v")).build());
        map.delete();
    }

    static String watch() throws Exception {
        try (var watch = client.configMaps().withLabel("of", "watched").watch(new Watcher<ConfigMap>() {
            // fabric8 asks for bookmarks, and a server may send one at any time.
            public void eventReceived(Action action, ConfigMap map) { if (action != Action.BOOKMARK) seen.add(action.name()); }
            public void onClose(WatcherException cause) { seen.add(cause.toString()); }
        })) {
            createChangeDelete("watched");
            return next() + " " + next() + " " + next();
        }
    }

    static String inform() throws Exception {
        try (var informer = client.configMaps().withLabel("of", "informed").inform(new ResourceEventHandler<ConfigMap>() {
            public void onAdd(ConfigMap map) { seen.add("add"); }
            public void onUpdate(ConfigMap old, ConfigMap map) { seen.add(map.getData().get("k")); }
            public void onDelete(ConfigMap map, boolean isUnknown) { seen.add("delete"); }
        })) {
            createChangeDelete("informed");
            return next() + " " + next() + " " + next();
        }
    }

    static String exec() throws Exception {
        var out = new ByteArrayOutputStream();
        try (var command = client.pods().withName("web").writingOutput(out).exec("sh", "-c", "printf word; exit 3")) {
            int code = command.exitCode().get(60, TimeUnit.SECONDS);
            return out + " " + code;
        }
    }

    static String forward() throws Exception {
        try (var port = client.pods().withName("web").portForward(80, InetAddress.getByName("127.0.0.1"), 0);
             var page = URI.create("http://127.0.0.1:" + port.getLocalPort()).toURL().openStream()) {
            return String.valueOf(new String(page.readAllBytes()).contains("nginx"));
        }
    }

    static CompletableFuture<?> campaign(String name) {
        return client.leaderElector().withConfig(new LeaderElectionConfigBuilder().withName("test")
            .withLock(new LeaseLock("default", "test", name)).withReleaseOnCancel()
            .withLeaseDuration(Duration.ofSeconds(120)).withRenewDeadline(Duration.ofSeconds(100))
            .withRetryPeriod(Duration.ofMillis(200))
            .withLeaderCallbacks(new LeaderCallbacks(() -> seen.add(name), () -> {}, leader -> {}))
            .build()).build().start();
    }

    static String elect() throws Exception {
        var first = campaign("first");
        String leaders = next();
        var second = campaign("second");
        first.cancel(true);
        leaders += " " + next();
        second.cancel(true);
        return leaders;
    }

    public static void main(String[] arguments) {
        check("a watch gets each event", "ADDED MODIFIED DELETED", Fabric8::watch);
        check("so does an informer", "add v delete", Fabric8::inform);
        check("exec gives the output and the exit code", "word 3", Fabric8::exec);
        check("a port is forwarded", "true", Fabric8::forward);
        check("the second candidate leads after the first", "first second", Fabric8::elect);
        client.close();
        System.exit(0);
    }
}
