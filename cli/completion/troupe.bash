# bash completion for troupe: verbs and flags are what --help tells.
_troupe() {
    local cur=${COMP_WORDS[COMP_CWORD]} verb=${COMP_WORDS[1]} words
    if [ "$COMP_CWORD" -eq 1 ]; then words=$(troupe --help-all | awk '/^  [a-z]/ {print $1}')
    elif [[ $cur == -* ]]; then words=$(troupe "$verb" --help 2> /dev/null | grep -oE -- '--[a-z][a-z-]*')
    elif [ "$verb" = config ] && [ "$COMP_CWORD" -eq 2 ]; then words="show set explain schema"
    elif [ "$verb" = config ]; then words=$(troupe config explain | awk '/^  / {print $1}')
    elif [ "$verb" = dev ] && [ "$COMP_CWORD" -eq 2 ]; then words="list env delete load ports shell reset save restore assets explore"
    elif [ "$verb" = node ]; then words="ps rm"
    elif [ "$verb" = token ]; then words="create list delete"; fi
    COMPREPLY=($(compgen -W "$words" -- "$cur"))
}
complete -o default -F _troupe troupe
