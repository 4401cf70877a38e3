package io.agentsync.testkit;

/**
 * Tests everything that a {@link io.agentsync.journal.JournalStore} guarantees within one process.
 * Start here when you write an engine: implement this interface in a test class, and JUnit runs all
 * the inherited tests against the store that {@link #open()} returns.
 *
 * <p>JUnit creates a new instance for each test method, so a field that holds a temporary directory
 * or a random name gives each test its own store:
 *
 * <pre>{@code
 * class MyStoreContractTest implements JournalStoreContract {
 *   private final String location = "mine://localhost/" + UUID.randomUUID();
 *
 *   public JournalStore open() {
 *     return Engines.open(location, Durability.PROCESS);
 *   }
 * }
 * }</pre>
 */
public interface JournalStoreContract
    extends AppendContract,
        ReadContract,
        BatchContract,
        NamingContract,
        RemovalContract,
        ReplacementContract,
        TombstoneContract,
        HistoryContract,
        SpacesContract,
        ManyRunsContract,
        LockContract,
        SessionContract,
        NotesContract,
        NotifierContract,
        InterruptContract {}
