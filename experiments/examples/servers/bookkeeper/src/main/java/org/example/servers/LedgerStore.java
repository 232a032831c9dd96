package org.example.servers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lockstep.server.ClientConfig;
import dev.lockstep.server.ServerClient;
import java.nio.ByteBuffer;
import org.apache.bookkeeper.client.BookKeeper;
import org.apache.bookkeeper.client.BookKeeper.DigestType;
import org.apache.bookkeeper.client.BookKeeperAdmin;
import org.apache.bookkeeper.client.LedgerHandle;
import org.apache.bookkeeper.conf.ClientConfiguration;
import org.apache.bookkeeper.conf.ServerConfiguration;
import org.apache.bookkeeper.server.Main;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** Starts a bookie, and is a client that writes each value to a new ledger. A znode has the id of a key's ledger. */
public final class LedgerStore implements ServerClient {
    private static final String ZOOKEEPER = System.getProperty("zookeeper");
    private static final String METADATA = "zk+hierarchical://" + ZOOKEEPER + "/ledgers";
    private static final byte[] PASSWORD = {};
    private static final int COPIES = 2;

    private ZooKeeper zooKeeper;
    private BookKeeper bookKeeper;

    /** Takes the node's id. The first bookie creates the cluster's metadata, while the others wait. */
    public static void main(String[] arguments) throws Exception {
        if (arguments[0].equals("0")) {
            BookKeeperAdmin.initNewCluster(new ServerConfiguration().setMetadataServiceUri(METADATA));
        }
        Thread.sleep(3000);
        Main.main(new String[] {"--conf", "bookie.conf"});
    }

    @Override
    public void connect(ClientConfig config) throws Exception {
        zooKeeper = new ZooKeeper(ZOOKEEPER, 10_000, event -> {});
        bookKeeper = new BookKeeper(new ClientConfiguration().setMetadataServiceUri(METADATA));
    }

    @Override
    public String get(String key) throws Exception {
        try (LedgerHandle ledger = bookKeeper.openLedger(ledgerOf(key), DigestType.CRC32, PASSWORD)) {
            return new String(ledger.readLastEntry().getEntry(), UTF_8);
        } catch (KeeperException.NoNodeException absent) {
            return null;
        }
    }

    private long ledgerOf(String key) throws Exception {
        return ByteBuffer.wrap(zooKeeper.getData("/" + key, false, null)).getLong();
    }

    @Override
    public void put(String key, String value) throws Exception {
        ByteBuffer id = ByteBuffer.allocate(Long.BYTES);
        try (LedgerHandle ledger = bookKeeper.createLedger(COPIES, COPIES, DigestType.CRC32, PASSWORD)) {
            ledger.addEntry(value.getBytes(UTF_8));
            id.putLong(ledger.getId());
        }
        try {
            zooKeeper.setData("/" + key, id.array(), -1);
        } catch (KeeperException.NoNodeException absent) {
            zooKeeper.create("/" + key, id.array(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
    }

    @Override
    public void close() throws Exception {
        if (zooKeeper != null) {
            zooKeeper.close();
        }
        if (bookKeeper != null) {
            bookKeeper.close();
        }
    }
}
