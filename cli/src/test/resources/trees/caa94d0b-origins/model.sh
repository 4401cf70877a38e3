echo "$1" >>calls
for word; do
  case $word in
    *.log) echo "$1" >>"$word" ;;
    *.md) echo "About $1" >"$word" ;;
  esac
done
echo "$1 by ${BY:-today}"
