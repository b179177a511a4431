// The server and its keys, as ssh gets them.
#include "actors/shared/restic/restic_ssh.h"
#include "runtime/base/text.h"
#include <criterion/criterion.h>

Test(restic_ssh, an_address_becomes_a_server_and_never_an_option)
{
    static const char *const rows[][2] = {{"sftp:nas:/a", "-p 22 nas"},
                                          {"sftp:me@corp@nas:a@b/c", "-p 22 -l me@corp nas"},
                                          {"sftp://me@nas:2222//a", "-p 2222 -l me nas"},
                                          {"sftp://me@[fd00::1]:23/a", "-p 23 -l me fd00::1"},
                                          {"sftp://[fd00::1]/a", "-p 22 fd00::1"},
                                          {"sftp:-v:/a", ""},
                                          {"sftp:me too@nas:/a", ""},
                                          {"sftp::/a", ""},
                                          {"/a", ""}};
    CLEANUP(arena_done) arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_str_eq(or_empty(restic_ssh_server(&arena, rows[i][0])), rows[i][1]);
}

Test(restic_ssh, host_keys_come_from_a_file_or_a_scan)
{
    CLEANUP(arena_done) arena_t arena = {0};
    cr_expect_str_eq(restic_ssh_host_keys(&arena, "# nas:22 SSH-2.0\nssh-nas ssh-rsa AAAAa\r\n"
                                                  "@revoked nas ssh-rsa AAAAb\n"
                                                  "ssh-ed25519 AAAAc root@nas\n"),
                     "ssh-rsa AAAAa,ssh-ed25519 AAAAc");
}

Test(restic_ssh, one_key_without_the_other_is_refused)
{
    CLEANUP(arena_done) arena_t arena = {0};
    const char *const environment[] = {RESTIC_SSH_KEY "=AAAA", NULL};
    const char *option = "";
    cr_expect_eq(restic_ssh_option(&arena, "sftp:nas:/a", environment, &option, NULL), ERR_INVALID);
    cr_expect_eq(restic_ssh_option(&arena, "sftp:nas:/a", environment + 1, &option, NULL), ERR_OK);
    cr_expect_null(option);
}
