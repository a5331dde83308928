/// How commands find and open a ledger.
///
/// - [LedgerOptions] are the options of `pando serve`. [CommandLedger] adds `--config` for the other commands.
/// - Both return an [OpenLedger]. Backup and restore need only its [LedgerDatabase].
@NullMarked
package dev.pando.cli.ledger;

import org.jspecify.annotations.NullMarked;
